// basic_auth_users and rate_limit of the web config.
import { createHmac, randomBytes } from "node:crypto";
import type { RequestHandler } from "express";
import type { WebConfig } from "../../config/web/web-config.ts";
import { createBcryptQueue } from "./bcrypt.ts";
import { HttpError, type Warn } from "./http-error.ts";

interface Credentials {
  readonly user: string;
  readonly password: string;
}

/** @param client the IP address of the client */
type CheckLogin = (client: string, credentials: Credentials) => Promise<boolean>;

/**
 * The login cache also holds pending attempts. It is larger than the bcrypt queues, so that a flood of password guesses
 * cannot evict successful logins.
 */
const MAX_CACHED_LOGINS = 2_000;
/**
 * Hashes up to this bcrypt cost use the worker for quick checks. Cost 12 takes about 0.3 s, and each step doubles that.
 */
const MAX_QUICK_BCRYPT_COST = 12;
/** This hash is compared for unknown users, so that they take as long as known ones; as in exporter-toolkit. */
const UNKNOWN_USER_HASH = "$2y$10$QOauhQNbBCuQDKes6eFzPeMqBSjb7Mr5DUmpZ/VcEd00UAV/LDeSi";

export function basicAuth(web: () => WebConfig, warn: Warn): RequestHandler {
  const isValid = createLoginChecker(web);
  return async (request, response, next) => {
    if (web().users.size === 0) {
      next();
      return;
    }
    const client = request.socket.remoteAddress ?? "";
    const credentials = readCredentials(request.get("Authorization"));
    if (credentials !== undefined) {
      if (await isValid(client, credentials)) {
        next();
        return;
      }
      warn({ client }, "Wrong user or password");
    }
    response.set("WWW-Authenticate", 'Basic realm="votequorum-exporter"');
    throw new HttpError(401, "Unauthorized");
  };
}

function readCredentials(header = ""): Credentials | undefined {
  const [, encoded] = /^Basic +([\w+/=-]+)$/i.exec(header) ?? [];
  if (encoded === undefined) return undefined;
  const [user = "", ...rest] = Buffer.from(encoded, "base64").toString().split(":");
  return { user, password: rest.join(":") };
}

function createLoginChecker(web: () => WebConfig): CheckLogin {
  // The cache is keyed by an HMAC with this secret, so that it holds no passwords.
  const secret = randomBytes(32);
  /** Successful and pending logins, so that each is compared only once. */
  const logins = new Map<string, Promise<boolean>>();
  // Hashes with a high cost get their own worker thread, because they can take minutes and would delay other users.
  const quick = createBcryptQueue();
  const slow = createBcryptQueue();

  async function compare(client: string, user: string, password: string) {
    const known = web().users.get(user);
    const hash = known ?? UNKNOWN_USER_HASH;
    const cost = Number(hash.slice(4, 6));
    const bcrypt = cost > MAX_QUICK_BCRYPT_COST ? slow : quick;
    const isMatch = await bcrypt(client, password, hash);
    return isMatch && known !== undefined;
  }

  return async (client, { user, password }) => {
    // The cache key includes the hash, so that a changed password invalidates the login.
    const login = createHmac("sha256", secret)
      .update(JSON.stringify([user, web().users.get(user), password]))
      .digest("base64");
    const result = logins.get(login) ?? compare(client, user, password);
    logins.set(login, result);
    const [oldest = ""] = logins.keys();
    if (logins.size > MAX_CACHED_LOGINS) logins.delete(oldest);
    const isValid = await result.catch((error: unknown) => {
      logins.delete(login);
      throw error;
    });
    if (!isValid) logins.delete(login);
    return isValid;
  };
}

/** A token bucket for all clients together, as in exporter-toolkit. */
export function rateLimit(web: () => WebConfig): RequestHandler {
  let tokens = Infinity;
  let countedAt = performance.now();
  return (_request, _response, next) => {
    const limit = web().rateLimit;
    if (limit !== undefined) {
      const now = performance.now();
      const added = (now - countedAt) / limit.intervalMs;
      tokens = Math.min(limit.burst, tokens + added);
      countedAt = now;
      if (tokens < 1) throw new HttpError(429, "Too many requests");
      tokens -= 1;
    }
    next();
  };
}
