package dev.roster.server.protocol.dns;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.RegisteredInstance;
import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Where something is reached: at an address, or by a name that others resolve. */
sealed interface Host {

    /** Returns the record that leads from a name to it. */
    Record asRecord(Name owner, long ttlSeconds);

    /** Returns a name for it; one for an address is made below another name. */
    Name target(Name addresses);

    /** Reads an address or a name, without asking a name server; empty if DNS can say neither. */
    static Optional<Host> of(String text) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(text);
        return address == null ? name(text, Name.root).map(Named::new) : Optional.of(new Numeric(address));
    }

    /** Returns an instance's host. Prefers a Eureka client's IP address: its name often resolves only locally. */
    static Optional<Host> of(RegisteredInstance instance) {
        Optional<Host> declared = of(instance.registration().endpoint().host());
        return declared.filter(Numeric.class::isInstance)
                .or(() -> Optional.ofNullable(instance.origin(Protocol.EUREKA.label()))
                        .map(origin -> origin.detail("ipAddr"))
                        .flatMap(Host::of).filter(Numeric.class::isInstance))
                .or(() -> declared);
    }

    /** Returns a name below another, empty if there can be no such name. */
    static Optional<Name> name(String text, Name parent) {
        try {
            return Optional.of(Name.fromString(text, parent));
        } catch (TextParseException e) {
            return Optional.empty();
        }
    }

    /** An IP address. */
    record Numeric(InetAddress address) implements Host {

        int type() {
            return address instanceof Inet4Address ? Type.A : Type.AAAA;
        }

        @Override
        public Record asRecord(Name owner, long ttlSeconds) {
            return type() == Type.A
                    ? new ARecord(owner, DClass.IN, ttlSeconds, address)
                    : new AAAARecord(owner, DClass.IN, ttlSeconds, address);
        }

        @Override
        public Name target(Name addresses) {
            return name(HexFormat.of().formatHex(address.getAddress()), addresses).orElseThrow();
        }
    }

    /** A host name. */
    record Named(Name name) implements Host {

        @Override
        public Record asRecord(Name owner, long ttlSeconds) {
            return new CNAMERecord(owner, DClass.IN, ttlSeconds, name);
        }

        @Override
        public Name target(Name addresses) {
            return name;
        }
    }
}
