package dev.roster.server.protocol.eureka;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.instance.InstanceStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status of an instance in Eureka's words. The order is alphabetical, as in the hash that clients check. */
enum Status {
    DOWN, OUT_OF_SERVICE, STARTING, UNKNOWN, UP;

    static Optional<Status> find(String name) {
        return Stream.of(values()).filter(status -> status.name().equalsIgnoreCase(name)).findFirst();
    }

    static Status parse(String field, @Nullable String name) {
        return Optional.ofNullable(name).flatMap(Status::find)
                .orElseThrow(() -> new InvalidArgumentException(field, name, "one of " + List.of(values())));
    }

    static Status of(InstanceStatus status) {
        return switch (status) {
            case UP, WARNING -> UP;
            case STARTING -> STARTING;
            case DRAINING, OUT_OF_SERVICE -> OUT_OF_SERVICE;
            case DOWN -> DOWN;
        };
    }

    /** Returns the status that an instance has reported, ignoring Roster's operator overrides. */
    static Status saidBy(RegisteredInstance instance) {
        Status said = of(instance.registration().status());
        return said == DOWN && UNKNOWN.name().equals(Detail.STATUS.of(instance)) ? UNKNOWN : said;
    }

    InstanceStatus inRoster() {
        return switch (this) {
            case UP -> InstanceStatus.UP;
            case STARTING -> InstanceStatus.STARTING;
            case OUT_OF_SERVICE -> InstanceStatus.OUT_OF_SERVICE;
            case DOWN, UNKNOWN -> InstanceStatus.DOWN;
        };
    }

    /** Tells whether the instance could serve. Only then does an override count. */
    boolean isAble() {
        return this == UP || this == OUT_OF_SERVICE;
    }
}
