/** Manifests: YAML files that declare namespaces, access and service definitions. */
@NullMarked
package dev.roster.api.manifest;

import org.jspecify.annotations.NullMarked;
