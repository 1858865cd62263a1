package dev.roster.server.rollout.canary;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What one user's tokens have reported about the calls of a canary's step.
 *
 * @param application the first one that it has reported for
 * @param silence the time since its last report of a call of the new version
 */
record CallerSample(String user, String application, StepSample sample, Duration silence) {

    CallerSample plus(CallerSample other) {
        return new CallerSample(user, application, sample.plus(other.sample),
                Collections.min(List.of(silence, other.silence)));
    }

    void write(ValueWriter writer) {
        sample.write(writer.text(user).text(application));
        writer.duration(silence);
    }

    static CallerSample read(ValueReader reader) {
        return new CallerSample(reader.text("user"), reader.text("application"), StepSample.read(reader),
                reader.duration("silence"));
    }
}
