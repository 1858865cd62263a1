package dev.roster.server.manifest;

import org.jspecify.annotations.Nullable;

/** The name that an export gives a secret. The declared name is not stored, so differences show none. */
record SecretName(String value) {

    /** Returns null to keep the stored secret, and an empty string to remove it. */
    static @Nullable String resolve(YamlValue source, String field, boolean stored, SectionMapper.Context context) {
        YamlValue name = source.find(field).orElse(null);
        if (name == null) {
            return "";
        }
        String secret = context.secrets().getOrDefault(name.text(), "");
        if (!secret.isEmpty()) {
            return secret;
        }
        if (stored && context.secrets().isEmpty()) {
            return null;
        }
        // The name is not repeated: it may be the secret itself, by mistake.
        throw name.mistake(context.secrets().containsKey(name.text())
                ? "the secret that " + field + " names is empty"
                : field + " must name a file in the folder given with --secrets"
                        + Mistakes.suggestion(context.secrets().keySet(), name.text()));
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
