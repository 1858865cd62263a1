package dev.roster.server.protocol.consul.filter;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.filter.Filter.Condition;
import dev.roster.server.protocol.consul.filter.Match.Operator;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads one expression by recursive descent. {@code not} binds tightest, then {@code and}, then {@code or}. */
final class Parser {
    /** Limit (Consul): Nesting depth of a filter expression. */
    private static final int MAX_DEPTH = 32;

    /**
     * Limit (Consul): Regular expressions in a filter.
     *
     * <p>Each is compiled for every response.
     */
    private static final int MAX_PATTERNS = 8;

    private final String text;
    private final Type type;
    private int at;
    private int depth;
    private int patterns;

    Parser(String text, Type type) {
        this.text = text;
        this.type = type;
    }

    Condition parse() {
        Condition condition = or();
        if (at < text.length()) {
            throw expected("'and', 'or' or the end");
        }
        return condition;
    }

    private Condition or() {
        List<Condition> parts = joinedBy("or", this::and);
        return (value, budget) -> parts.stream().anyMatch(part -> part.holds(value, budget));
    }

    private Condition and() {
        List<Condition> parts = joinedBy("and", this::unary);
        return (value, budget) -> parts.stream().allMatch(part -> part.holds(value, budget));
    }

    private List<Condition> joinedBy(String word, Supplier<Condition> part) {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (takeWord(word));
        return parts;
    }

    private Condition unary() {
        if (takeWord("not")) {
            Condition inner = nested(this::unary);
            return (value, budget) -> !inner.holds(value, budget);
        }
        if (take("(")) {
            Condition inner = nested(this::or);
            require(")");
            return inner;
        }
        return match().on(type);
    }

    private Condition nested(Supplier<Condition> inner) {
        if (++depth > MAX_DEPTH) {
            throw expected("at most " + MAX_DEPTH + " levels");
        }
        Condition condition = inner.get();
        depth--;
        return condition;
    }

    private Match match() {
        List<String> left = operand();
        if (take("==")) {
            return new Match(left, Operator.EQUALS, false, value());
        }
        if (take("!=")) {
            return new Match(left, Operator.EQUALS, true, value());
        }
        if (takeWord("is")) {
            boolean negated = takeWord("not");
            require("empty");
            return new Match(left, Operator.IS_EMPTY, negated, "");
        }
        return matchByWord(left, takeWord("not"));
    }

    private Match matchByWord(List<String> left, boolean negated) {
        if (takeWord("in")) {
            return new Match(operand(), Operator.CONTAINS, negated, String.join(".", left));
        }
        if (takeWord("contains")) {
            return new Match(left, Operator.CONTAINS, negated, value());
        }
        if (!takeWord("matches")) {
            throw expected("==, !=, 'is empty', 'in', 'contains' or 'matches'");
        }
        if (++patterns > MAX_PATTERNS) {
            throw expected("at most " + MAX_PATTERNS + " regular expressions");
        }
        return new Match(left, Operator.MATCHES, negated, value());
    }

    private String value() {
        return String.join(".", operand());
    }

    /** Returns the parts of a selector. A value without quotes looks the same, and one in quotes is a single part. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private List<String> operand() {
        if (isNext("\"") || isNext("`")) {
            return List.of(quoted());
        }
        List<String> parts = new ArrayList<>(List.of(word()));
        while (true) {
            if (take(".")) {
                parts.add(word());
            } else if (take("[")) {
                parts.add(quoted());
                require("]");
            } else {
                return parts;
            }
        }
    }

    private String word() {
        int from = at;
        while (isInWord(at)) {
            at++;
        }
        if (from == at) {
            throw expected("a selector or a value");
        }
        return text.substring(from, at);
    }

    private String quoted() {
        char quote = isNext("`") ? '`' : '"';
        require(String.valueOf(quote));
        int from = at;
        while (at < text.length() && text.charAt(at) != quote) {
            at += quote == '"' && text.charAt(at) == '\\' ? 2 : 1;
        }
        require(String.valueOf(quote));
        String content = text.substring(from, at - 1);
        try {
            return quote == '"' ? content.translateEscapes() : content;
        } catch (IllegalArgumentException e) {
            throw expected("doubled backslashes, or backticks around the text that ends");
        }
    }

    private boolean isInWord(int index) {
        return index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || "_-/".indexOf(text.charAt(index)) >= 0);
    }

    private boolean isNext(String symbol) {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return text.startsWith(symbol, at);
    }

    private boolean take(String symbol) {
        boolean found = isNext(symbol);
        at += found ? symbol.length() : 0;
        return found;
    }

    private boolean takeWord(String word) {
        return isNext(word) && !isInWord(at + word.length()) && take(word);
    }

    private void require(String symbol) {
        if (!take(symbol)) {
            throw expected("'" + symbol + "'");
        }
    }

    private InvalidArgumentException expected(String what) {
        return new InvalidArgumentException("filter", text, what + " at character " + (at + 1));
    }
}
