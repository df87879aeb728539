# The native addons. Release is the product; Debug is the same code under AddressSanitizer and UndefinedBehaviorSanitizer.
{
  'target_defaults': {
    'defines': ['NAPI_VERSION=9', 'NODE_ADDON_API_DISABLE_DEPRECATED',
                'NODE_ADDON_API_DISABLE_CPP_EXCEPTIONS'],
    'cflags_cc!': ['-std=gnu++17', '-std=gnu++20', '-std=c++17'],
    'cflags_cc': [
      '-std=c++20', '-Wall', '-Wextra', '-Wpedantic', '-Wshadow', '-Werror',
      '-fvisibility=hidden', '-fno-gnu-unique', '-fno-exceptions',
      '-fstack-protector-strong',
      # Other people's headers are not held to our warnings.
      '-isystem <(node_root_dir)/include/node',
      # make runs in build/. The path is relative to that, because the shell would split an absolute one at a space.
      '-isystem ../<!(node -p "require(\'node-addon-api\').include_dir")',
    ],
    'ldflags': [
      # A thread that a frozen corosync holds must not return into code that was unloaded with its worker.
      '-Wl,-z,nodelete', '-Wl,-z,relro', '-Wl,-z,now', '-Wl,--as-needed',
    ],
    'configurations': {
      'Debug': {
        'cflags_cc!': ['-O0'],
        'cflags!': ['-O0'],
        'cflags_cc': [
          '-g', '-O1', '-fno-omit-frame-pointer',
          '-fsanitize=address,undefined', '-fno-sanitize=vptr',
          '-fno-sanitize-recover=all',
        ],
        'ldflags': ['-fsanitize=address,undefined'],
      },
    },
  },
  'targets': [
    {
      'target_name': 'votequorum',
      'sources': ['votequorum.cc'],
      'libraries': ['-lvotequorum', '-lcorosync_common'],
    },
    {
      # Apart, so that a missing libcmap does not take votequorum down.
      'target_name': 'cmap',
      'sources': ['cmap.cc'],
      'libraries': ['-lcmap', '-lcorosync_common', '-ldl'],
    },
    {
      'target_name': 'process',
      'sources': ['process.cc'],
    },
  ],
}
