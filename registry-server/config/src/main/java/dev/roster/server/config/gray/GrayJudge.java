package dev.roster.server.config.gray;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Judges a gray release by the requests that its clients serve, which configuration knows nothing of. May block. */
@FunctionalInterface
public interface GrayJudge {

    /** Has no objection to any release. */
    GrayJudge NONE = (_, _) -> new Ruling(null, false);

    /**
     * What to do with a release.
     *
     * @param failure why it must be rolled back; null if it need not
     * @param holds whether it must not advance by itself yet
     */
    record Ruling(@Nullable String failure, boolean holds) {}

    /** Judges a release whose current step has baked at a given time. */
    Ruling judge(GrayRelease release, Instant baked);
}
