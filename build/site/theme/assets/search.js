// Material for MkDocs passes each query through the global __search.transform.
Object.assign(globalThis, {
  __search: {
    /**
     * Reduces a query to its words. The index has no punctuation around its words, so "@Value" or "start?" would find
     * nothing, and lunr would read the colons and hyphens of a pasted error message as operators.
     *
     * @param {string} query
     */
    transform: (query) => query.split(/[\s*~^:]+/)
      .map((word) => word.replace(/^[^\p{L}\p{N}_]+|[^\p{L}\p{N}_]+$/gu, ''))
      .filter(Boolean)
      .join(' '),
  },
});
