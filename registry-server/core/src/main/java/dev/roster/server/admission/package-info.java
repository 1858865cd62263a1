/** The {@link dev.roster.server.admission.AdmissionPipeline} that every call passes, and the limits it applies. */
@NullMarked
package dev.roster.server.admission;

import org.jspecify.annotations.NullMarked;
