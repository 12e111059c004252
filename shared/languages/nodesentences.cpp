#include "languages/nodesentences.h"

#include <QCoreApplication>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <vector>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestSentence = 2'000;
constexpr int mostReadings = 200; // of one text and its parts

constexpr const char *sentencesOfNodes[] = {
#include "foundsentences.h"
#include "serversentences.h"
};

const QRegularExpression placeInSentence(uR"(%L?(\d))"_s);

/// A sentence with places: a piece, a place, a piece …
struct Wording
{
    explicit Wording(const char *source) : english(source)
    {
        static const QRegularExpression word(u"[A-Za-z]+"_s);
        const QString text = QString::fromUtf8(source);
        pieces = text.split(placeInSentence);
        for (const QRegularExpressionMatch &place : placeInSentence.globalMatch(text))
            holdsSentence.push_back(place.capturedLength() > 2);
        const qsizetype words = pieces.join(u' ').split(word).size() - 1;
        isJoint = words == 0;
        isWeak = isJoint || (words == 1 && !text.endsWith(u'.'));
        hasOwnColon = !pieces.first().isEmpty() && text.contains(": "_L1);
    }

    const char *english;
    QStringList pieces;
    std::vector<bool> holdsSentence;
    bool isJoint = false, isWeak = false, hasOwnColon = false;
};

/// Empty if there is no whole one.
QString firstWordOf(const QString &text)
{
    return text.left(text.indexOf(u' ') + 1);
}

struct SentenceIndex
{
    SentenceIndex()
    {
        for (const char *english : sentencesOfNodes) {
            if (const QString text = QString::fromUtf8(english); !text.contains(placeInSentence)) {
                whole.insert(text, english);
            } else {
                Wording wording(english);
                const QString word = firstWordOf(wording.pieces.first());
                (wording.isJoint ? joints : word.isEmpty() ? others : byFirstWord[word]).push_back(std::move(wording));
            }
        }
    }

    QHash<QString, const char *> whole;
    QHash<QString, std::vector<Wording>> byFirstWord;
    std::vector<Wording> others, joints;
};

/// What stands in the places. A piece is not looked for within quotes that the text has opened.
std::optional<QStringList> partsOf(const QString &text, const QStringList &pieces)
{
    if (!text.startsWith(pieces.first()) || !text.endsWith(pieces.last()))
        return std::nullopt;
    QStringList parts;
    qsizetype from = pieces.first().size();
    for (qsizetype i = 1; i + 1 < pieces.size(); ++i) {
        qsizetype at = text.indexOf(pieces[i], from);
        while (at >= 0 && !pieces[i - 1].endsWith(u'"') && QStringView(text).sliced(from, at - from).count(u'"') % 2 == 1)
            at = text.indexOf(pieces[i], at + 1);
        if (at < 0)
            return std::nullopt;
        parts.append(text.sliced(from, at - from));
        from = at + pieces[i].size();
    }
    const qsizetype end = text.size() - pieces.last().size();
    return end < from ? std::nullopt : std::optional(parts << text.sliced(from, end - from));
}

bool isQuoted(const QString &text)
{
    static const QRegularExpression quoted(uR"(^"(?:[^"\\]|\\.)*\\?["…]$)"_s);
    return text.startsWith(u'"') && text.contains(quoted);
}

/// In one pass: a part may have `%1` itself.
QString filledSentence(const char *english, const QStringList &parts)
{
    const QString translation = QCoreApplication::translate("Server", english);
    QString text;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &place : placeInSentence.globalMatch(translation)) {
        text += translation.sliced(done, place.capturedStart() - done) + parts.value(place.captured(1).toInt() - 1);
        done = place.capturedEnd();
    }
    return text + translation.sliced(done);
}

struct Reading
{
    QString text;
    qsizetype known = 0, own = 0; // characters of the English text: in all, and without those of its parts
};

class SentenceReader
{
public:
    /// The reading that knows most of @p text; of two such, the one that is less put together.
    Reading best(const QString &text, bool isPart)
    {
        static const SentenceIndex index;
        if (const char *english = index.whole.value(text))
            return {filledSentence(english, {}), text.size()};
        Reading found{text};
        if (--m_readingsLeft < 0 || isQuoted(text))
            return found;
        bool hasOwnColon = false;
        const auto consider = [&](const Wording &wording) {
            if (Reading reading = as(wording, text, isPart); std::pair(reading.known, reading.own) > std::pair(found.known, found.own)) {
                found = std::move(reading);
                hasOwnColon = wording.hasOwnColon;
            }
        };
        if (const auto wordings = index.byFirstWord.constFind(firstWordOf(text)); wordings != index.byFirstWord.cend())
            std::ranges::for_each(*wordings, consider);
        std::ranges::for_each(index.others, consider);
        for (const Wording &joint : index.joints) {
            if (!hasOwnColon || joint.holdsSentence.size() == 1)
                consider(joint);
        }
        return found;
    }

private:
    Reading as(const Wording &wording, const QString &text, bool isPart)
    {
        auto parts = partsOf(text, wording.pieces);
        if (!parts)
            return {};
        qsizetype own = text.size(), inner = 0;
        for (qsizetype i = 0; i < parts->size(); ++i) {
            QString &part = (*parts)[i];
            own -= part.size();
            const bool leads = i == 0 && wording.isWeak && wording.pieces.first().isEmpty();
            if (leads && (!part.contains(u' ') || isQuoted(part))) // a name, as in "field: reason"
                continue;
            const Reading reading = wording.holdsSentence[static_cast<std::size_t>(i)] ? best(part, true) : Reading{part};
            if (leads && reading.known == 0)
                return {};
            part = reading.text;
            inner += reading.known;
        }
        if (inner == 0 && (wording.isJoint || (wording.isWeak && !isPart)))
            return {};
        return {filledSentence(wording.english, *parts), own + inner, own};
    }

    int m_readingsLeft = mostReadings;
};

} // namespace

QString translatedSentence(const QString &english)
{
    return english.isEmpty() || english.size() > longestSentence ? english : SentenceReader().best(english, false).text;
}

} // namespace mdash
