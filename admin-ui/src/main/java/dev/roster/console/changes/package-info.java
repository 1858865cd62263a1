/**
 * What is not live for everybody yet: change sets, gray releases, and what waits for review after an emergency.
 *
 * Purpose: tells what is missing until a change is published, and takes it a step further. Must not know: the editor, services, users.
 */
@NullMarked
package dev.roster.console.changes;

import org.jspecify.annotations.NullMarked;
