const FIRST_PAUSE_MS = 200;
const MAX_PAUSE_MS = 5_000;

export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Retries until success or until the result is no longer wanted, because a gateway that has just started rejects many
 * requests. onProblem receives the reason, and null on recovery.
 */
export async function persist(action, isWanted, onProblem) {
  for (let pauseMs = FIRST_PAUSE_MS; isWanted(); pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    try {
      await action();
      onProblem(null);
      return;
    } catch (problem) {
      if (isWanted()) {
        onProblem(problem.message);
        await pause(pauseMs);
      }
    }
  }
}
