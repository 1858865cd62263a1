package dev.roster.server.config.gray;

import org.jspecify.annotations.Nullable;

/** Judges a gray release by the requests that its clients serve, which configuration knows nothing of. May block. */
@FunctionalInterface
public interface GrayJudge {

    /** Has no objection to any release. */
    GrayJudge NONE = _ -> new Ruling(null, false, false, null);

    /**
     * What to do with a release.
     *
     * @param failure why it must be rolled back; null if it need not
     * @param holds whether it must not advance by itself yet
     * @param idle whether its clients get no requests while others do
     * @param verdict what is known, for the timeline
     */
    record Ruling(@Nullable String failure, boolean holds, boolean idle, @Nullable String verdict) {}

    Ruling judge(Trial trial);
}
