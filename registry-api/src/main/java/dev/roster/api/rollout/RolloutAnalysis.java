package dev.roster.api.rollout;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What real requests show about a gray release or a canary.
 *
 * @param verdict {@code not_judged}, {@code healthy}, {@code suspect} or {@code failed}; later releases may add others
 * @param message the evidence, or what is missing, in English
 * @param waitingFor {@code requests}, {@code capacity}, {@code metrics} or {@code approval} if the namespace's policy holds
 *     the step, {@code resume} for a paused canary, {@code other_items} if another item of the change is not ready,
 *     {@code turn} until the default plan has selected instances, {@code clients} until a running client reports that it uses the version;
 *     otherwise null
 * @param deadline when the step counts as stalled, which sends a notification; null if it does not advance by itself
 * @param doubt why a user should think again before promoting it by hand, in English; null if nothing speaks against that
 */
public record RolloutAnalysis(String verdict, String message, @Nullable String waitingFor,
        @Nullable Instant deadline, @Nullable String doubt) {}
