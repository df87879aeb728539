# What was done to each cluster, and so what `why` has to tell, in order. The folder is the version that recorded it.
# Model-labelled, from the logs of the injected faults.

0.1.0-early/frozen:
  done: corosync on node3 is frozen for 20 s
  told: [hung node3]
0.1.0-early/killed:
  done: corosync on node2 is killed, and started after 20 s
  told: [crashed node2]
0.1.0-early/cable:
  done: The ring cable of node3 is out for 60 s
  told: [isolated node3]

0.1.0/cable-then-fencing:
  done: The ring cable of node3 is pulled, and it is fenced 76 s later
  told: [isolated node3, reset node3]
0.1.0/power:
  done: node2 loses power for 43 s
  told: [reset node2]
0.1.0/stop:
  done: corosync on node2 is stopped for 33 s, with udpu
  told: [stopped node2]
0.1.0/reboot:
  done: node3 is rebooted
  told: [shut-down node3]
0.1.0/pause:
  done: node2 is paused for 5 s
  told: [paused node2]
0.1.0/path:
  done: A firewall drops everything between node1 and node2 of three
  told: [path node1 node2]
0.1.0/removed:
  done: node3 is removed from corosync.conf while it runs
  told: [removed node3]
0.1.0/expected-votes:
  done: Expected votes of three nodes are raised, then the ring cable of node3 is pulled
  told: [expected node1 node2 node3, isolated node3]
0.1.0/split:
  done: node4 and node5 are separated from three others
  told: [split node4 node5]

0.2.0/blackout:
  done: Both nodes lose power
  told: [power-failure node1 node2]
0.2.0/one-way:
  done: Of two nodes, node1 receives nothing
  told: [apart node1 node2]
0.2.0/cable-then-reboot:
  done: The ring cable of node2 is pulled, and it is rebooted 78 s later
  # Its exporter did not see corosync stop, so the journal does not show whether the shutdown was clean.
  told: [isolated node2]
0.2.0/two-paused:
  done: node2 and node3 are paused for 77 s
  told: [paused node2 node3]
0.2.0/both-links:
  done: node7 loses one link, then the other, and is reset
  told: [link node7, isolated node7, reset node7]
0.2.0/qnetd-then-power:
  done: corosync-qnetd is killed, then node2 loses power
  told: [qdevice node1 node2, reset node2]
