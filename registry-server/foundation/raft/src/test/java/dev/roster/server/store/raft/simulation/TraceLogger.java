package dev.roster.server.store.raft.simulation;

import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Logs to the trace of the event loop, from the level in {@code roster.simulation.log} on. */
final class TraceLogger extends LegacyAbstractLogger {

    private static final Level THRESHOLD = Level.valueOf(System.getProperty("roster.simulation.log", "INFO"));

    /** How Atomix logs an exception that escapes from a task. */
    private static final String UNCAUGHT = "An uncaught exception occurred";

    TraceLogger(String name) {
        this.name = name;
    }

    @Override
    protected void handleNormalizedLoggingCall(Level level, Marker marker, String pattern, Object[] arguments,
            Throwable error) {
        EventLoop loop = EventLoop.current();
        loop.trace(level + " " + name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments)
                + (error == null ? "" : " (" + error + ")"));
        if (UNCAUGHT.equals(pattern)) {
            loop.uncaught(error);
        }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return THRESHOLD == Level.TRACE;
    }

    @Override
    public boolean isDebugEnabled() {
        return THRESHOLD.toInt() <= Level.DEBUG.toInt();
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
