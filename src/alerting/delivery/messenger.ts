export type { AskPeer } from "./turns.ts";
