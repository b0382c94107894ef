// Translates into the page's language. Without Django's catalogue, or without an entry in it, a text stays English.
export const language = document.documentElement.lang;

export const interpolate = (text, values) => text.replace(/%\((\w+)\)s/g, (_, name) => values[name]);
export const gettext = (text, values) => interpolate(window.django?.gettext(text) || text, values);
export const pgettext = (context, text, values) => interpolate(window.django?.pgettext(context, text) || text, values);
export const ngettext = (singular, plural, num, values) =>
  interpolate(window.django?.ngettext(singular, plural, num) || (num === 1 ? singular : plural), { num, ...values });
