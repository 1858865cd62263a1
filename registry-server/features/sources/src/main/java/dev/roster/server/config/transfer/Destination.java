package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import java.util.Optional;

/** The namespace that files are read for. Items and services that the caller may not read count as absent. */
record Destination(ReadView view, Caller caller, NamespaceName namespace, RepositoryFiles repositories) {
    /** Returns the current version of an item; the name may be any text. */
    Optional<Release> item(String name) {
        return Optional.of(name).filter(ItemName::isValid).map(valid -> new ItemKey(namespace, new ItemName(valid)))
                .filter(key -> caller.may(Role.READER, key.place())).flatMap(new ConfigView(view)::findRelease);
    }

    /** Returns whether there is an item, a service or a service account of a name. */
    boolean knows(String name) {
        return item(name).isPresent()
                || (ItemName.isValid(name)
                        && caller.may(Role.READER, new ItemKey(namespace, new ItemName(name)).place())
                        && ApplicationItems.isApplication(view, namespace, name));
    }
}
