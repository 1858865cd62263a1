package dev.roster.server.protocol.zookeeper;

import dev.roster.server.protocol.Operation;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of requests, with the numbers of ZooKeeper's {@code ZooDefs.OpCode}. */
enum OpCode {
    CREATE(1), DELETE(2), EXISTS(3), GET_DATA(4), SET_DATA(5), GET_ACL(6), SET_ACL(7), GET_CHILDREN(8), SYNC(9), PING(
            11), GET_CHILDREN2(12), CHECK(13), MULTI(14), CREATE2(15), CHECK_WATCHES(17), REMOVE_WATCHES(
                    18), CREATE_CONTAINER(19), CREATE_TTL(21), MULTI_READ(22), AUTH(100), SET_WATCHES(
                            101), GET_EPHEMERALS(103), GET_ALL_CHILDREN_NUMBER(104), SET_WATCHES2(
                                    105), ADD_WATCH(106), WHO_AM_I(107), CONNECT(-10), CLOSE_SESSION(-11), UNKNOWN(-1);

    private static final Map<Integer, OpCode> BY_NUMBER = Stream.of(values())
            .collect(Collectors.toMap(type -> type.number, type -> type));
    private static final Map<OpCode, Operation> OPERATIONS = Stream.of(values())
            .collect(Collectors.toMap(type -> type, OpCode::describe));

    final int number;

    OpCode(int number) {
        this.number = number;
    }

    static OpCode of(int number) {
        return BY_NUMBER.getOrDefault(number, UNKNOWN);
    }

    Operation operation() {
        return Objects.requireNonNull(OPERATIONS.get(this));
    }

    boolean writes() {
        return operation().trace() == Operation.Trace.WRITE;
    }

    private Operation describe() {
        String name = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return switch (this) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, SET_DATA -> Operation.write(name, "key.put");
            case DELETE -> Operation.write(name, "key.delete").prioritized(WritePriority.INCIDENT);
            case MULTI -> Operation.write(name, "key.transaction");
            case SET_ACL -> Operation.write(name, "key.set-acl");
            case CONNECT, AUTH, PING, CLOSE_SESSION, UNKNOWN -> Operation.unaudited(name).needs(Role.READER).open();
            default -> Operation.read(name);
        };
    }
}
