package dev.roster.console.imports;

import dev.roster.api.config.ConfigCopyRequest;
import dev.roster.api.config.ConfigCopyRequest.Conflict;
import dev.roster.client.ApiCall;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where items are brought from. */
sealed interface Origin {
    /** What people call it. */
    String name();

    /** The part of the keys of its texts: {@code import} or {@code copy}. */
    String verb();

    /** The hidden fields that carry it to the next request. */
    Map<String, String> parameters();

    /** How it is read, as far as the user has chosen that. */
    default String settings() {
        return "";
    }

    ApiCall call(String ns, Terms terms);

    /**
     * What is to be done with the items.
     *
     * @param changeSet title of the change set to make, null to publish
     * @param documentsOf the one item whose documents a preview returns, null for as many as fit
     */
    record Terms(boolean preview, Conflict conflict, boolean skipMalformed, @Nullable String comment,
            @Nullable String changeSet, @Nullable String documentsOf) {
        static Terms preview(@Nullable String documentsOf) {
            return new Terms(true, Conflict.FAIL, false, null, null, documentsOf);
        }
    }

    /** A file that was uploaded. */
    record Archive(Upload upload, ImportForm form) implements Origin {
        @Override
        public String name() {
            return upload.name();
        }

        @Override
        public String verb() {
            return "import";
        }

        @Override
        public Map<String, String> parameters() {
            return upload.hidden();
        }

        @Override
        public String settings() {
            return form.values().toString();
        }

        @Override
        public ApiCall call(String ns, Terms terms) {
            ApiCall call = ApiCall.post("/namespaces/{namespace}/config-imports", ns).query("preview", terms.preview())
                    .query("conflict", terms.conflict().name().toLowerCase(Locale.ROOT))
                    .query("skipMalformed", terms.skipMalformed()).query("comment", terms.comment())
                    .query("changeSet", terms.changeSet()).query("documentsOf", terms.documentsOf())
                    .query("file", name().isEmpty() ? null : name());
            for (Map.Entry<String, String> field : form.values().entrySet()) {
                call = call.query(field.getKey(), field.getValue());
            }
            return call.body(upload.file());
        }
    }

    /** Another namespace. */
    record Namespace(String name) implements Origin {
        @Override
        public String verb() {
            return "copy";
        }

        @Override
        public Map<String, String> parameters() {
            return Map.of("copy", name);
        }

        @Override
        public ApiCall call(String ns, Terms terms) {
            return ApiCall.post("/namespaces/{namespace}/config-copies", ns).query("documentsOf", terms.documentsOf())
                    .body(new ConfigCopyRequest(name, terms.conflict(), terms.preview(), terms.comment(),
                            terms.changeSet()));
        }
    }
}
