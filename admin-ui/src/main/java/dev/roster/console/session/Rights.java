package dev.roster.console.session;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Identity;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Permissions;
import dev.roster.api.security.Permissions.HeldPermission;
import dev.roster.api.security.Role;
import dev.roster.routing.Lanes;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up what the server reports that the signed-in user may do. The console derives nothing from roles or grants.
 * Controllers take it as a parameter.
 */
public record Rights(Permissions permissions) {

    /** Of a visitor who has not signed in, and of a user of whom the server has not reported yet. */
    public static final Rights NONE = new Rights(
            new Permissions(new Identity("", Role.NONE, null, List.of()), List.of(), List.of(), List.of(), null));

    /** The user's role and grants, to show them. */
    public Identity identity() {
        return permissions.identity();
    }

    /** Whether a permission is held in all namespaces, and on what belongs to none. */
    public boolean mayEverywhere(Permission permission) {
        return permissions.everywhere().contains(permission);
    }

    /** Whether a permission is held in any namespace, also a future one. */
    public boolean mayAnywhere(Permission permission) {
        return permissions.somewhere().contains(permission);
    }

    /** Whether a permission is held on everything in a namespace. */
    public boolean may(Permission permission, String namespace) {
        return mayAll(permission, namespace, "");
    }

    /** Whether a permission is held on one resource. */
    public boolean may(Permission permission, String namespace, String name) {
        return holds(permission, namespace,
                held -> held.on(permission.kind() == Kind.SERVICES ? Lanes.baselineOf(name) : name));
    }

    /** Whether a permission is held on all resources whose names start with a prefix. */
    public boolean mayAll(Permission permission, String namespace, String prefix) {
        return holds(permission, namespace, held -> held.onAll(prefix));
    }

    /** Whether a permission is held on any resource of a namespace. */
    public boolean maySome(Permission permission, String namespace) {
        return holds(permission, namespace, HeldPermission::general);
    }

    /** Whether either way of undoing a change is open, for all of its items. */
    public boolean mayUndo(String namespace, String... items) {
        return Stream.of(Permission.EDIT_ITEMS, Permission.UNDO_IN_EMERGENCY)
                .anyMatch(way -> Stream.of(items).allMatch(item -> may(way, namespace, item)));
    }

    /** Whether there is anything for the user in a namespace. */
    public boolean enter(String namespace) {
        return !permissions.everywhere().isEmpty() || permissions.in(namespace).stream()
                .anyMatch(held -> held.permission() != Permission.CREATE_NAMESPACE);
    }

    /** Whether there is nothing for the user anywhere. */
    public boolean none() {
        return permissions.somewhere().isEmpty();
    }

    /** The namespaces in which the user was granted something, in order. */
    public List<String> namespaces() {
        return permissions.granted().stream().flatMap(some -> some.namespaces().stream()).filter(this::enter).sorted()
                .toList();
    }

    /** Stops a page that needs a permission in all namespaces. */
    public void requireEverywhere(Permission permission) {
        require(mayEverywhere(permission), permission, null, "");
    }

    /** Stops a page that needs a permission in any namespace. */
    public void requireAnywhere(Permission permission) {
        require(mayAnywhere(permission), permission, null, "");
    }

    /** Stops a page that needs a permission on everything in a namespace. */
    public void require(Permission permission, String namespace) {
        require(may(permission, namespace), permission, namespace, "");
    }

    /** Stops a page that needs a permission on one resource, or on any if the name is empty. */
    public void require(Permission permission, String namespace, String name) {
        require(name.isEmpty() ? maySome(permission, namespace) : may(permission, namespace, name), permission,
                namespace, name);
    }

    private static void require(boolean held, Permission permission, @Nullable String namespace, String name) {
        if (!held) {
            throw new MissingRightException(
                    new Grant(permission.role(), permission.kind(), name.isEmpty() ? null : name), namespace);
        }
    }

    private boolean holds(Permission permission, String namespace, Predicate<HeldPermission> test) {
        return mayEverywhere(permission)
                || permissions.in(namespace).stream()
                        .anyMatch(held -> held.permission() == permission && test.test(held));
    }
}
