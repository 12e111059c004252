#include "platform/http/startingpage.h"

#include "languages/language.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Browsers list their languages in the order of preference.
QStringList acceptedLanguages(std::string_view header)
{
    constexpr std::size_t maxLength = 100;
    QStringList tags = QString::fromLatin1(QByteArrayView(header.substr(0, maxLength))).split(u',', Qt::SkipEmptyParts);
    for (QString &tag : tags)
        tag = tag.section(u';', 0, 0).trimmed();
    return tags;
}

} // namespace

Response startingPage(std::string_view acceptLanguage)
{
    const QString reloadSeconds = u"3"_s;
    const Language language(acceptedLanguages(acceptLanguage));
    const QString title = language.translate("StartingPage", "Metrics Dashboard is starting");
    const QString text = language.translate("StartingPage", "The server may be waiting for its database. This page reloads automatically.");
    const QString page = uR"(<!doctype html>
<html lang="%1">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="refresh" content="%2">
<title>%3</title>
<main><h1>%3</h1><p>%4</p></main>
</html>
)"_s.arg(language.tag(), reloadSeconds, title.toHtmlEscaped(), text.toHtmlEscaped());
    return {.status = 503,
            .contentType = "text/html; charset=utf-8",
            .headers = {{"Retry-After", reloadSeconds.toStdString()}},
            .body = page.toStdString(),
            .closeConnection = true};
}

} // namespace mdash
