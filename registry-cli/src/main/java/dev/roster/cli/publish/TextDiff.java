package dev.roster.cli.publish;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.Patch;
import dev.roster.internal.CipherMask;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two texts of an item by lines. */
public final class TextDiff {
    public static final String MASK = "{cipher}***";
    /** Explains {@link CipherMask#NEW}. */
    public static final String NEW_SECRET = "A secret marked " + CipherMask.NEW
            + " is set again. Its value is not shown, and it may equal the earlier one.";

    private static final Pattern CIPHER = Pattern.compile("\\{cipher}rs1\\.[\\w-]*");
    private static final int CONTEXT = 3;

    private TextDiff() {}

    /** Returns whether a text has a secret, encrypted or marked. */
    public static boolean hasSecrets(String text) {
        return text.contains("{secret}") || CIPHER.matcher(text).find();
    }

    public static String masked(String text) {
        return CipherMask.mask(text);
    }

    /** Returns a unified diff, with encrypted secrets masked. A text that is null counts as empty. */
    public static List<String> unified(String oldName, @Nullable String before, String newName,
            @Nullable String after) {
        if (Objects.equals(before, after)) {
            return List.of();
        }
        List<String> old = Objects.toString(before, "").lines().toList();
        String next = CipherMask.markNew(Objects.toString(before, ""), Objects.toString(after, ""));
        Patch<String> patch = DiffUtils.diff(old, next.lines().toList());
        return patch.getDeltas().isEmpty()
                ? List.of("--- " + oldName, "+++ " + newName, "No line differs, apart from line endings.")
                : Stream.concat(UnifiedDiffUtils.generateUnifiedDiff(oldName, newName, old, patch, CONTEXT).stream()
                        .map(TextDiff::masked), Stream.ofNullable(CipherMask.hasNew(next) ? NEW_SECRET : null))
                        .toList();
    }
}
