package dev.roster.server.web;

import jakarta.servlet.http.HttpServletRequest;

/**
 * The body of a response that outlives its request. It needs no thread, and no buffer while it is idle. No method
 * blocks; one thread at a time may call them.
 */
public interface ResponseStream {
    /** Returns whether everything written has been sent. If not, the listener is called when it has. */
    boolean isReady();

    /** Sends bytes, which must not change afterwards. The stream must be ready. */
    void write(byte[] bytes);

    /** Returns the IP address at the other end of the connection, which may be a proxy's; empty if it has none. */
    default String peerAddress() {
        return "";
    }

    /** Ends the response and closes its connection. Unsent bytes are discarded. */
    void end();

    /** Streams the body of a successful response to a POST, once its handler has returned. */
    static void open(HttpServletRequest request, Listener listener) {
        ((Opener) request.getAttribute(Opener.ATTRIBUTE)).open(listener);
    }

    /** Called on any thread; must not block. */
    interface Listener {
        /** Called when the headers have been sent, and after each write that had to wait. */
        void onReady(ResponseStream stream);

        /** Called at least once when the connection is closed, even if it never was ready. */
        void onClosed();
    }

    /** The web server's part, in a request attribute. */
    interface Opener {
        String ATTRIBUTE = Opener.class.getName();

        void open(Listener listener);
    }
}
