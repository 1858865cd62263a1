package dev.roster.server.protocol.nacos;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The page that a request asks for, from 1. */
public record Paging(int number, int size) {
    private static final int DEFAULT_SIZE = 100;
    /** Limit (Nacos): Entries on a page. */
    private static final int MAX_SIZE = 10_000;

    /** Reads {@code pageNo} and {@code pageSize}. */
    public static Paging read(Fields fields) {
        return new Paging(fields.number("pageNo", 1, Integer.MAX_VALUE, 1),
                fields.number("pageSize", 1, MAX_SIZE, DEFAULT_SIZE));
    }

    /** Returns the elements on this page. */
    public <T> Stream<T> slice(List<T> all) {
        return all.stream().skip((number - 1L) * size).limit(size);
    }

    /** Returns Nacos' {@code Page} without its items. */
    public ObjectNode head(int total) {
        return Json.object().put("totalCount", total).put("pageNumber", number).put("pagesAvailable",
                Math.ceilDiv(total, size));
    }

    /** Returns Nacos' {@code Page}. */
    public <T> ObjectNode of(List<T> all, Function<T, ObjectNode> form) {
        return head(all.size()).putPOJO("pageItems", slice(all).map(form).toList());
    }
}
