package dev.roster.server.config.secret;

import dev.roster.internal.SecretPlaceholders;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.KeptSecrets.Property;
import dev.roster.server.config.secret.KeptSecrets.Slot;
import dev.roster.server.config.secret.KeptSecrets.Stored;
import dev.roster.server.config.secret.MarkedValues.Marked;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.ReadView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the plain values in an item's earlier texts that later ones have made secret, and encrypts them. A value is exposed if it
 * stands at a property that became a secret or a reference, or contains such a value or a new secret. A short value or an
 * ordinary word is no secret where the item still shows it. Holds plaintext; not thread-safe.
 */
public final class Exposures {

    /** Stands in a comment for a value, which cannot be encrypted there. */
    static final String REMOVED = "(secret)";

    /** A shorter value is found by chance in any XML or plain text. */
    private static final int MIN_TEXT_CHARACTERS = 4;

    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^\\s*+[#!]|\\s#).*$");

    private final SecretVault vault;
    private final SecretPlace place;
    private final Stored current;
    private final Predicate<String> isLogin;
    private @Nullable Map<Slot, Set<String>> visible;
    private final Map<String, Long> secretSince = new HashMap<>();
    private final Map<Stored, Long> secretTexts = new LinkedHashMap<>();
    private final Set<Marked> marked = new LinkedHashSet<>();
    private final Set<Marked> found = new LinkedHashSet<>();
    private final Set<Compare> compares = new LinkedHashSet<>();

    /** A value that has not changed gets one token in all versions, so that rollback, undo and comparisons see no change. */
    private final Map<List<String>, String> tokens = new HashMap<>();

    /**
     * Starts with the values that are known to be secret.
     *
     * @param content the item's current text; empty if it is deleted
     * @param isLogin whether a property names a user, as a database or a host often does too
     */
    public Exposures(SecretVault vault, SecretPlace place, DocumentFormat format, String content, Set<Marked> known,
            Predicate<String> isLogin) {
        this.isLogin = isLogin;
        this.vault = vault;
        this.place = place;
        this.current = new Stored(format, content, false);
        marked.addAll(known);
    }

    /** Returns the plain values of the current text. */
    private Map<Slot, Set<String>> visible() {
        if (visible == null) {
            visible = slots(current.format(), current.content()).entrySet().stream()
                    .filter(one -> !isSecret(one.getKey().value())).collect(Collectors.groupingBy(Map.Entry::getValue,
                            Collectors.mapping(one -> one.getKey().value(), Collectors.toSet())));
        }
        return visible;
    }

    /** Returns whether a text has a secret or a reference at a place where the text before it has none. */
    public static boolean marksMore(DocumentFormat oldFormat, String old, DocumentFormat format, String content) {
        if (!mayHaveSecrets(content) || content.equals(old)) {
            return false;
        }
        return SecretVault.isMarkedUp(format)
                ? format != oldFormat || count(format, content) > count(oldFormat, old)
                : !mayHaveSecrets(old) || !secretSlots(oldFormat, old).containsAll(secretSlots(format, content));
    }

    /**
     * Returns the text that this was created with, as an item's next version: the copies of exposed values are marked, such as a
     * URL with the password in it, and removed from comments. These are the values that its earlier versions are about to lose.
     * Only values that the author has written or can read are compared.
     *
     * @param history the item's versions, which are read only if a property becomes secret
     */
    public String markCopies(Stored previous, Supplier<Stream<Stored>> history) {
        DocumentFormat format = current.format();
        String content = current.content();
        if (marksMore(previous.format(), previous.content(), format, content)) {
            markedBy(Long.MAX_VALUE, format, content, _ -> false);
            history.get().forEach(old -> search(0, old.format(), old.content()));
        }
        slots(format, content.contains(SecretText.MARK) ? content : "").forEach((property, slot) -> {
            String value = property.value().substring(Math.min(property.value().length(), SecretText.MARK.length()));
            // A value that the previous version shows is either found above, or was left beside its secret on purpose.
            if (property.value().startsWith(SecretText.MARK) && (!previous.content().contains(value)
                    || !secretSlots(previous.format(), previous.content()).contains(slot))) {
                mark(slot.name(), value, Long.MAX_VALUE);
            }
        });
        if (SecretVault.isMarkedUp(format)) {
            noteMarkers(content, Long.MAX_VALUE);
            return content;
        }
        Set<String> values = marked.stream().filter(this::isCopied).map(Marked::value).collect(Collectors.toSet());
        if (values.isEmpty()) {
            return content;
        }
        SecretSearch search = new SecretSearch(values, "");
        Predicate<String> isCopy = value -> SecretText.exposes(value) && search.isIn(value);
        String text = DocumentTexts.withoutAnchors(content, DocumentTexts.find(format, content, isCopy).texts());
        return inComments(format,
                KeptSecrets.rewrite(format, text, DocumentTexts.find(format, text, isCopy).texts(),
                        value -> SecretText.MARK + value),
                comment -> values.stream().reduce(comment, (rest, value) -> rest.replace(value, REMOVED)));
    }

    /** Returns whether a value is unlikely to occur by chance. A password such as {@code postgres} is an ordinary word too. */
    private static boolean isDistinct(String value) {
        return value.length() >= SecretSearch.MIN_CHARACTERS && !value.matches("[a-z]+");
    }

    /** Changes the comments of a text, but nothing that only looks like one inside a value. */
    private static String inComments(DocumentFormat format, String content, UnaryOperator<String> change) {
        List<DocumentText> values = DocumentTexts.find(format, content, _ -> true).texts().stream()
                .filter(DocumentText::hasPlace).toList();
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (DocumentText value : Stream
                .concat(values.stream(), Stream.of(new DocumentText("", "", content.length(), content.length(), 0, 0)))
                .toList()) {
            if (value.start() >= at) {
                result.append(COMMENT.matcher(content.substring(at, value.start()))
                        .replaceAll(comment -> Matcher.quoteReplacement(change.apply(comment.group()))))
                        .append(content, value.start(), value.end());
                at = value.end();
            }
        }
        return content.contentEquals(result) ? content : result.toString();
    }

    /** Returns false if a text certainly has no secret and no reference. */
    public static boolean mayHaveSecrets(String content) {
        return SecretText.hasToken(content) || content.contains(SecretText.MARK) || SecretReference.mayBeIn(content);
    }

    private static int count(DocumentFormat format, String content) {
        return SecretText.tokens(content).size() + SecretReference.allIn(format, content).size();
    }

    private static Set<Slot> secretSlots(DocumentFormat format, String content) {
        return ifReadable(() -> KeptSecrets.secretSlots(format, content)).entrySet().stream()
                .filter(one -> isSecret(one.getKey().value()))
                .map(Map.Entry::getValue).collect(Collectors.toSet());
    }

    private static boolean isSecret(String value) {
        return SecretText.hasToken(value) || value.startsWith(SecretText.MARK)
                || SecretReference.parse(value).filter(one -> !one.isOwn() || !one.field().isEmpty()).isPresent();
    }

    private static Map<Property, Slot> slots(DocumentFormat format, String content) {
        return ifReadable(() -> KeptSecrets.slots(format, content));
    }

    /** A text that cannot be read has no secrets either, since they could not have been encrypted. */
    private static Map<Property, Slot> ifReadable(Supplier<Map<Property, Slot>> slots) {
        try {
            return slots.get();
        } catch (InvalidArgumentException | IllegalArgumentException e) {
            return Map.of();
        }
    }

    /**
     * Notes the secrets of a version, which then count for all earlier ones.
     *
     * @param isNew whether an encrypted secret came with this version. The values of others are not searched for, because an
     *     author who may not read them could then test guesses.
     */
    public void markedBy(long version, DocumentFormat format, String content, Predicate<String> isNew) {
        if (!mayHaveSecrets(content)) {
            return;
        }
        secretSlots(format, content).forEach(slot -> secretSince.merge(slot.name(), version, Math::max));
        if (SecretVault.isMarkedUp(format)) {
            secretTexts.put(new Stored(format, content, false), version);
        }
        for (DocumentText text : SecretText.hasToken(content)
                ? SecretVault.texts(format, content, false)
                : List.<DocumentText>of()) {
            String token = SecretVault.inner(text);
            if (isNew.test(token)) {
                vault.reveal(place, text.path(), token)
                        .ifPresent(value -> {
                            mark(identity(text.path()), value, version);
                            tokens.put(List.of(text.path(), value), token);
                        });
            }
        }
    }

    /** Notes the plain values that an earlier text has at properties that became secret. */
    public void search(long version, DocumentFormat format, String content) {
        if (SecretVault.isMarkedUp(format)) {
            secretTexts.forEach((later, since) -> noteMarkers(
                    version < since ? new KeptTextSecrets(later, List.of(), Set.of()).mark(format, content) : "",
                    since));
            return;
        }
        slots(format, secretSince.isEmpty() ? "" : content).forEach((property, slot) -> {
            long since = secretSince.getOrDefault(slot.name(), 0L);
            // The property may stay plain for some profile.
            if (version < since && SecretText.exposes(property.value()) && !visible().containsKey(slot)) {
                mark(slot.name(), property.value(), since);
            }
        });
    }

    private void noteMarkers(String text, long since) {
        DocumentTexts.between(text, SecretText.MARK, SecretText.MARK_END).texts()
                .forEach(value -> mark("", SecretVault.inner(value).substring(SecretText.MARK.length()), since));
    }

    /** The password in {@code ${NAME:password}} may also stand elsewhere without its placeholder. */
    private void mark(String property, String value, long before) {
        marked.add(new Marked(property, value, before));
        SecretPlaceholders.defaultOf(value).filter(password -> !password.isBlank())
                .ifPresent(password -> marked.add(new Marked(property, password, before)));
    }

    /** Returns the values that are secret now. */
    public Set<Marked> marked() {
        return marked;
    }

    /** Returns those that {@link #conceal} has met. */
    public Set<Marked> found() {
        return found;
    }

    /** Returns the preconditions for storing the results of {@link #conceal}. */
    public Set<Compare> compares() {
        return compares;
    }

    /** Returns whether a text has one of the values at the property that it was marked at. */
    public boolean isIn(DocumentFormat format, String content) {
        return marked.stream().anyMatch(one -> content.contains(one.value()) && slots(format, content).entrySet()
                .stream()
                .anyMatch(
                        at -> at.getValue().name().equals(one.property()) && at.getKey().value().equals(one.value())));
    }

    /** Returns an earlier text with the exposed values encrypted. */
    public String conceal(ReadView view, long version, DocumentFormat format, String content) {
        List<Marked> values = marked.stream().filter(one -> version < one.before()).toList();
        if (values.isEmpty()) {
            return content;
        }
        if (SecretVault.isMarkedUp(format)) {
            return concealInText(view, values, format, content);
        }
        SecretSearch search = search(values);
        SecretSearch distinct = search(values.stream().filter(this::isCopied).toList());
        Set<List<String>> pairs = values.stream().map(one -> List.of(one.property(), one.value()))
                .collect(Collectors.toSet());
        Map<Property, Slot> slots = slots(format, content);
        DocumentTexts.Selector exposed = (document, path, value) -> SecretText.exposes(value)
                && (search.isIn(value) || pairs.contains(List.of(identity(path), value)))
                && (distinct.isIn(value) || !Optional.ofNullable(slots.get(new Property(document, path, value)))
                        .map(visible()::get).orElse(Set.of()).contains(value));
        List<DocumentText> texts = slots.isEmpty() ? List.of() : DocumentTexts.select(format, content, exposed).texts();
        String text = DocumentTexts.withoutAnchors(content, texts);
        String sealed = SecretVault.replace(text,
                text.equals(content) ? texts : DocumentTexts.select(format, text, exposed).texts(),
                one -> TextQuotes.quote(format,
                        encrypted(view, values, one.path(), one.value(), SecretText.asWritten(format, text, one))));
        return slots.isEmpty() || !search.isIn(sealed)
                ? sealed
                : inComments(format, sealed, comment -> concealInComment(version, comment));
    }

    /** Returns the values that no comment may show. */
    public List<String> values() {
        return marked.stream().filter(one -> search(List.of(one)).isIn(one.value())).map(Marked::value).toList();
    }

    /** Returns a comment without the values. */
    public String concealInComment(long version, String comment) {
        String text = comment;
        for (Marked one : marked) {
            if (version < one.before() && text.contains(one.value()) && search(List.of(one)).isIn(text)) {
                found.add(one);
                text = text.replace(one.value(), REMOVED);
            }
        }
        return text;
    }

    private String concealInText(ReadView view, List<Marked> values, DocumentFormat format, String content) {
        String text = content;
        String shown = SecretText.mask(current.content());
        for (Marked one : values.stream().sorted(Comparator.comparingInt(one -> -one.value().length())).toList()) {
            String written = TextQuotes.quote(format, one.value());
            if (one.value().length() >= MIN_TEXT_CHARACTERS && !shown.contains(written)) {
                text = KeptTextSecrets.outsideMarkers(text, part -> part.contains(written)
                        ? part.replace(written,
                                encrypted(view, List.of(one), "", one.value(), one.value()) + SecretText.TOKEN_END)
                        : part);
            }
        }
        return text;
    }

    private String encrypted(ReadView view, List<Marked> values, String path, String value, String written) {
        values.stream().filter(one -> value.contains(one.value())).forEach(found::add);
        return tokens.computeIfAbsent(List.of(path, written), _ -> {
            SecretVault.Sealed sealed = vault.encrypt(view, place, path, written);
            compares.addAll(sealed.compares());
            return sealed.content();
        });
    }

    private SecretSearch search(List<Marked> values) {
        String shown = SecretText.mask(current.content());
        return new SecretSearch(
                values.stream().filter(one -> isCopied(one) || !shown.contains(one.value())).map(Marked::value)
                        .collect(Collectors.toSet()),
                "");
    }

    /** Returns whether a value counts as a secret even where the item still shows it. */
    private boolean isCopied(Marked one) {
        return isDistinct(one.value()) && !isLogin.test(one.property());
    }

    private static String identity(String path) {
        return path.isEmpty() ? "" : SpringName.of(path).identity();
    }
}
