/** The archive, the .deb and the file system of the image, made by their scripts and run as operators run them. */
@NullMarked
package dev.roster.system.packaging;

import org.jspecify.annotations.NullMarked;
