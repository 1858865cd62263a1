package dev.roster.server.agent.services;

import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.name.CheckId;
import java.util.List;

/** A check that the agent runs. */
sealed interface LocalCheck {
    CheckId id();

    Schedule schedule();

    /** A TCP, HTTP or gRPC probe, as a member would run it. */
    record Call(CheckId id, Endpoint endpoint, CheckMethod.Call method) implements LocalCheck {
        @Override
        public Schedule schedule() {
            return method.schedule();
        }
    }

    /** A program with its arguments, run without a shell. */
    record Command(CheckId id, List<String> command, Schedule schedule) implements LocalCheck {}
}
