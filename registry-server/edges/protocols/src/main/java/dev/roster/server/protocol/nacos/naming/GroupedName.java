package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.registry.OriginalNames;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;

/** A service as Nacos names it. The names that it has in Roster are in stored keys, so they must never change. */
record GroupedName(String group, String name) {
    static final String DEFAULT_GROUP = "DEFAULT_GROUP";

    /** The entry that stores this name in an instance's origin, and in a definition's metadata. */
    static final String ENTRY = OriginalNames.NACOS_ENTRY;

    private static final String SEPARATOR = "@@";

    /** Between group and name in Roster. Names often have dots, and unlike an underscore this fits the host of a URL. */
    private static final String JOINT = "--";

    private static final int MAX_GROUP_CHARACTERS = 128;
    private static final int MAX_NAME_CHARACTERS = 512;

    static GroupedName read(Fields fields) {
        GroupedName read = split(fields.required("serviceName"), SEPARATOR, fields.text("groupName", DEFAULT_GROUP));
        check("groupName", read.group, MAX_GROUP_CHARACTERS);
        check("serviceName", read.name, MAX_NAME_CHARACTERS);
        return read;
    }

    /** Returns the name of a service of any origin. */
    static GroupedName of(IndexedService service) {
        return of(service.key(), service.instances().stream().map(instance -> NacosInstance.detail(instance, ENTRY))
                .filter(written -> !written.isEmpty()).findFirst()
                .orElse(service.definition().metadata().getOrDefault(ENTRY, "")));
    }

    /** Returns the name of a service: the stored one if it maps to this key, else the one parsed from the key. */
    static GroupedName of(ServiceKey key, String written) {
        GroupedName name = split(written, SEPARATOR, DEFAULT_GROUP);
        return !written.isEmpty() && name.key(key.namespace()).equals(key)
                ? name
                : split(key.name().value(), JOINT, DEFAULT_GROUP);
    }

    /** Returns its key: the plain name where that can be read back, else one with a hash. */
    ServiceKey key(NamespaceName namespace) {
        boolean usual = group.equals(DEFAULT_GROUP);
        String plain = usual ? name : group + JOINT + name;
        if (ForeignNames.service(plain).value().equals(plain) && equals(split(plain, JOINT, DEFAULT_GROUP))) {
            return new ServiceKey(namespace, new ServiceName(plain));
        }
        // The hash of an id is case-sensitive, as Nacos is. The line break forces a hash.
        return new ServiceKey(namespace, new ServiceName(ForeignNames.id((usual ? "" : group) + '\n' + name).value()));
    }

    @Override
    public String toString() {
        return group + SEPARATOR + name;
    }

    private static GroupedName split(String text, String separator, String otherwise) {
        int at = text.indexOf(separator);
        return at < 0
                ? new GroupedName(otherwise, text)
                : new GroupedName(text.substring(0, at), text.substring(at + separator.length()));
    }

    private static void check(String field, String text, int most) {
        if (text.isBlank() || text.length() > most || text.contains(SEPARATOR)
                || text.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidArgumentException(field, text,
                    "1 to " + most + " characters, without @@ and control characters");
        }
    }
}
