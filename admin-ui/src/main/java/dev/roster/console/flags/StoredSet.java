package dev.roster.console.flags;

import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EditedText;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.TextEditRequest;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.session.Rights;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The current version of a flag set, or version 0 of a new one. */
record StoredSet(Api api, String ns, String name, long version, ConfigFormat format, String content,
        Definitions definitions) {
    private static final String ITEM = "/namespaces/{namespace}/configs/{item}";
    private static final String NEW_SET = "{\n  \"flags\": {}\n}\n";

    static StoredSet read(Api api, String ns, String name) {
        return api.find(ApiCall.get(ITEM, ns, FlagSet.ITEM_PREFIX + name).query("secrets", "cipher"), ConfigItem.class,
                "config-not-found")
                .map(item -> new StoredSet(api, ns, name, item.version(), item.format(), item.content(),
                        Definitions.of(item.content())))
                .orElseGet(() -> new StoredSet(api, ns, name, 0, ConfigFormat.JSON, NEW_SET, Definitions.of(null)));
    }

    /** Returns nothing if no set can have this name, or the user may not read it. */
    static Optional<StoredSet> ifVisible(Api api, Rights rights, String ns, String name) {
        return FlagSet.isName(name) && rights.may(Permission.READ_ITEMS, ns, FlagSet.ITEM_PREFIX + name)
                ? Optional.of(read(api, ns, name))
                : Optional.empty();
    }

    /** Identifies what a form has shown, to notice a concurrent change. The kill switch is no part of a form. */
    static String stamp(@Nullable Object definition) {
        Map<String, @Nullable Object> fields = new TreeMap<>(FlagJson.fields(definition));
        fields.remove("state");
        return UUID.nameUUIDFromBytes(FlagJson.compact(fields).getBytes(StandardCharsets.UTF_8)).toString();
    }

    String item() {
        return FlagSet.ITEM_PREFIX + name;
    }

    String listPage() {
        return Address.of(ns, "flags").with("set", name).toString();
    }

    String page(String key) {
        return Address.of(ns, "flags", name, key.replace('/', '~')).toString();
    }

    Flag flag(String key) {
        Flag flag = definitions.flags().get(key);
        if (flag == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        return flag;
    }

    /** Returns the text with a value set, or removed if it is null. Only the fields that differ are written anew. */
    String with(@Nullable Object value, String... path) {
        if (!definitions.set().readable()) {
            throw new FormException("flags.invalid", name);
        }
        TextEditRequest.Flags edit = new TextEditRequest.Flags(List.of(path),
                value == null ? null : FlagJson.compact(value));
        return api.ask(ApiCall.post(ITEM + "/text-edits", ns, item())
                .body(new TextEditRequest(format, content, null, null, edit)), EditedText.class).content();
    }

    /** Returns the gray release that has not ended. */
    Optional<GrayRelease> rollout() {
        return version == 0
                ? Optional.empty()
                : api.list(ApiCall.get(ITEM + "/gray-releases", ns, item()), GrayRelease.class).items().stream()
                        .filter(one -> one.status() == GrayRelease.Status.RUNNING
                                || one.status() == GrayRelease.Status.PAUSED)
                        .findFirst();
    }

    /** Returns the model of the notices about changes that not all clients have yet. */
    Map<String, Object> pending() {
        ApiCall sets = ApiCall.get("/namespaces/{namespace}/change-sets", ns).query("pending", true)
                .query("limit", 200);
        return Map.of("rollouts", rollout().stream().toList(), "changeSets", api.list(sets, ChangeSetSummary.class)
                .items().stream().filter(one -> one.items() != null && one.items().contains(item())).toList());
    }
}
