package dev.roster.server.protocol.eureka;

import java.io.OutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A streaming response writer. Eureka's JSON is a translation of its XML, so one sequence of calls produces either. */
sealed interface Document extends AutoCloseable permits JsonDocument, XmlDocument {

    /** The forms of a document. */
    enum Format {
        JSON, XML;

        /** Returns what the header {@code Accept} asks for. */
        static Format accepted(@Nullable String header) {
            return header != null && header.contains("json") ? JSON : XML;
        }

        String mediaType() {
            return this == JSON ? "application/json" : "application/xml";
        }

        Document writeTo(OutputStream out) {
            return this == JSON ? new JsonDocument(out) : new XmlDocument(out);
        }
    }

    void element(String name, Runnable content);

    /** Writes an element for each item. */
    <T> void elements(String name, Iterable<T> items, Consumer<T> content);

    /** Names the Java class that clients make of the element; comes before its content. */
    void type(String className);

    void text(String name, String value);

    /** Writes an entry of metadata, whose name is any text. */
    default void entry(String name, String value) {
        text(name, value);
    }

    void number(String name, long value);

    void port(String name, long port, String enabled);

    /** Writes the override, whose name differs between the forms. */
    void override(String status);

    /** Ends the document and closes its stream. */
    @Override
    void close();
}
