export type { AlertmanagerStatus } from "../api/status.ts";
