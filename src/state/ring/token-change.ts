// The kinds of changes that are reported about the token.
import type { ObservationTime } from "../../instant.ts";

export type TokenChange = TokenChangePayload & ObservationTime;

export type TokenChangePayload =
  /** Near misses between `since` and `at`: the token came back, but after more than half its timeout. */
  | {
      readonly kind: "token-late";
      readonly count: number;
      /** The longest of these gaps. */
      readonly gapSeconds: number;
      readonly tokenTimeoutSeconds: number;
    }
  /** The token has been away for a whole timeout. It was last seen at `since`. */
  | { readonly kind: "token-lost" }
  /** The token circulates again, `gapSeconds` after it was last seen. */
  | { readonly kind: "token-back"; readonly gapSeconds: number };
