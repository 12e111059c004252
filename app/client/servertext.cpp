#include "client/servertext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <cstring>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qsizetype longestKnownSentence = 1'000;
const QRegularExpression placeInSentence(u"%(\\d)"_s);

struct KnownSentence
{
    const char *english;
    QRegularExpression wording;
};

QRegularExpression wordingOf(const char *english)
{
    QStringList pieces = QString::fromUtf8(english).split(placeInSentence);
    for (QString &piece : pieces)
        piece = QRegularExpression::escape(piece);
    return QRegularExpression(QRegularExpression::anchoredPattern(pieces.join(u"(.+?)"_s)));
}

/// Several may fit a text: one that begins with words is tried before one that begins with a place, a long one before a short one.
bool isTriedBefore(const char *a, const char *b)
{
    return std::pair(a[0] != '%', std::strlen(a)) > std::pair(b[0] != '%', std::strlen(b));
}

std::vector<KnownSentence> knownSentences()
{
    std::vector<const char *> texts{
#include "serversentences.h"
    };
    std::stable_sort(texts.begin(), texts.end(), isTriedBefore);
    std::vector<KnownSentence> known;
    for (const char *english : texts)
        known.push_back({english, wordingOf(english)});
    return known;
}

/// In one pass: what is filled in may have `%1` itself.
QString filledSentence(const QString &translation, const QRegularExpressionMatch &said)
{
    QString text;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &place : placeInSentence.globalMatch(translation)) {
        text += translation.sliced(done, place.capturedStart() - done) + serverText(said.captured(place.captured(1).toInt()));
        done = place.capturedEnd();
    }
    return text + translation.sliced(done);
}

} // namespace

QString serverText(const QString &english)
{
    static const std::vector<KnownSentence> known = knownSentences();
    if (english.size() > longestKnownSentence)
        return english;
    for (const KnownSentence &sentence : known) {
        if (const QRegularExpressionMatch said = sentence.wording.match(english); said.hasMatch())
            return filledSentence(QCoreApplication::translate("Server", sentence.english), said);
    }
    return english;
}

} // namespace mdash::console
