// Continues the sign-out at the identity provider without another click.
'use strict';

document.forms.namedItem('sign-out')?.submit();
