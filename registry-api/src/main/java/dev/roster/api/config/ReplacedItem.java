package dev.roster.api.config;

/**
 * An item in a {@link ReplacementPreview}.
 *
 * @param name name of the item
 * @param version the version that was edited
 * @param format how it is written
 * @param edited its new text, with secrets encrypted
 * @param mayNeedRestart false if none of its clients reports or expects that a property needs a restart; a check names them
 */
public record ReplacedItem(String name, long version, ConfigFormat format, EditedText edited, boolean mayNeedRestart) {}
