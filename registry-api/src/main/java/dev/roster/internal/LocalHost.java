package dev.roster.internal;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;

/** The name of this machine or pod. */
public final class LocalHost {

    /** The metadata entry by which the server tells a restarted instance from a new one with the same address. */
    public static final String METADATA = "hostname";

    private LocalHost() {}

    /** Returns the name; {@code localhost} if it is not known. */
    public static String name() {
        String name = System.getenv("HOSTNAME");
        try {
            return name == null || name.isBlank() ? InetAddress.getLocalHost().getHostName() : name;
        } catch (UnknownHostException e) {
            return Objects.requireNonNullElse(System.getenv("COMPUTERNAME"), "localhost");
        }
    }
}
