package dev.roster.server.manifest;

import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of object in a manifest, in the order in which they are created.
 *
 * <p>Each repeats the store key of its feature, which is part of the stored format and never changes. It serves to find
 * objects in all namespaces and to track their ownership; values are left to the features.
 */
enum Section {

    USERS("users", "user", "security/user/{name}", "user.put", "user.delete"), //
    GROUPS("groups", "group", "security/group/{name}", "group.put", "group.delete"), //
    NAMESPACES("namespaces", "namespace", "environments/{ns}", "environment.put", "environment.delete"), //
    QUOTA("quota", "quota", "security/quota/{ns}", "namespace.quota", "namespace.quota"), //
    PUBLISH_RULES("publishRules", "publish rules", "config/rules/{ns}", "config.set-rules", "config.set-rules"), //
    HISTORY_POLICY("historyPolicy", "history policy", "config/history/{ns}", "config.set-history-policy",
            "config.set-history-policy"), //
    ROLLOUT_POLICY("rolloutPolicy", "rollout policy", "config/rollout-policy/{ns}", "config.set-rollout-policy",
            "config.set-rollout-policy"), //
    SECRET_STORES("secretStores", "store", "config/secret-store/{ns}/{name}", "config.bind-secret-store",
            "config.unbind-secret-store"), //
    GIT("git", "Git source", "config/git/source/{ns}", "config.follow-git", "config.unfollow-git"), //
    APPLICATIONS("applications", "application", "security/application/{ns}:{name}", "application.put",
            "application.delete"), //
    GRANTS("grants", "grants", "security/grant/{name}/{ns}", "grant.put", "grant.delete"), //
    SERVICES("services", "service", "registry/{ns}/{name}!", "service.define", "service.undefine");

    final String field;
    final String noun;
    /** The actions in the audit log, the same as through the object's own endpoint. */
    final String putAction;
    final String deleteAction;
    private final String template;
    private final Pattern pattern;

    Section(String field, String noun, String template, String putAction, String deleteAction) {
        this.field = field;
        this.noun = noun;
        this.template = template;
        this.putAction = putAction;
        this.deleteAction = deleteAction;
        pattern = Pattern.compile(template.replaceAll("\\{(\\w+)}", "(?<$1>[^/!]+)"));
    }

    WritePriority priority() {
        return switch (this) {
            case USERS, GRANTS -> WritePriority.ACCESS;
            case QUOTA, HISTORY_POLICY -> WritePriority.MAKING_ROOM;
            default -> WritePriority.ORDINARY;
        };
    }

    boolean hasNamespace() {
        return template.contains("{ns}");
    }

    /** Returns false if a namespace has at most one object of this kind. */
    boolean hasName() {
        return template.contains("{name}");
    }

    Key key(String namespace, String name) {
        return Key.of(template.replace("{ns}", namespace).replace("{name}", name));
    }

    /** Returns the objects of this kind that have a key. */
    List<ObjectId> stored(ReadView view) {
        List<ObjectId> ids = new ArrayList<>();
        view.scan(KeyRange.prefix(template.substring(0, template.indexOf('{'))), entry -> {
            Matcher key = pattern.matcher(entry.key().utf8());
            if (key.matches()) {
                ids.add(new ObjectId(this, hasNamespace() ? key.group("ns") : "", hasName() ? key.group("name") : ""));
            }
            return true;
        });
        return ids;
    }
}
