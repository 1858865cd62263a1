package dev.roster.server.protocol.nacos.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.registry.Wildcard;

/** Names of a tenant, where {@code *} stands for any text in group and data id. */
record NamePattern(String tenant, String group, String dataId) {

    private static final String SEPARATOR = ">>";
    private static final int MAX_CHARACTERS = 512;

    NamePattern {
        if (group.length() + dataId.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("dataId", dataId,
                    "at most " + MAX_CHARACTERS + " characters together with the group");
        }
    }

    /** Reads that of a fuzzy watch. */
    static NamePattern watched(Fields fields) {
        String text = fields.required("groupKeyPattern");
        String[] parts = text.split(SEPARATOR, 4);
        if (parts.length != 3) {
            throw new InvalidArgumentException("groupKeyPattern", text, "tenant>>group>>dataId");
        }
        return new NamePattern(parts[0], parts[1], parts[2]);
    }

    String text() {
        return String.join(SEPARATOR, tenant, group, dataId);
    }

    boolean matches(NacosName name) {
        return new Wildcard(group).matches(name.group()) && new Wildcard(dataId).matches(name.dataId());
    }
}
