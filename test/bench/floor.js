// The least that a scrape through express can cost: floor.js URL PORT serves what URL returned once.
import { execFileSync } from "node:child_process";
import express from "express";

const [url, port] = process.argv.slice(2);
const body = execFileSync("curl", ["-sf", url]);
express()
  .get("/metrics", (_request, response) => {
    response.type("text/plain").end(body);
  })
  .listen(Number(port));
