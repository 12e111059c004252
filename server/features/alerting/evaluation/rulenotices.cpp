#include "features/alerting/evaluation/rulenotices.h"

#include "base/commontexts.h"
#include "base/utf8.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

void appendStepWarnings(UserTextList &texts, const std::string &refId, const std::vector<Notice> &notices)
{
    constexpr qsizetype maxTexts = 5, maxLength = 1'500;
    for (const Notice &notice : notices) {
        // Most rules that were made in Grafana reduce an instant query, which changes nothing.
        if (notice.severity != "info" && notice.text.id() != "expressions.alreadyReduced"_L1 && texts.size() < maxTexts)
            texts.append(withLabel(fromUtf8(refId), keepIdIfUnchanged(notice.text, notice.text.left(maxLength))));
    }
}

bool isClassicConditionWithoutData(const ValueSet &set)
{
    const auto *number = set.customJson.empty() || set.values.empty() ? nullptr : std::get_if<Number>(&set.values.front());
    return number && !number->value;
}

} // namespace

UserText noticesOf(const QueryResults &data, const PreparedExpressions::Values &values)
{
    UserTextList texts;
    QStringList empty;
    for (const auto &[refId, result] : data) {
        for (const Frame &frame : result.frames)
            appendStepWarnings(texts, refId, frame.meta.notices);
        if (std::ranges::none_of(result.frames, [](const Frame &frame) { return frame.rows() > 0; }))
            empty.append(fromUtf8(refId));
    }
    for (const auto &[refId, value] : values) {
        if (!value)
            continue;
        appendStepWarnings(texts, refId, value->notices);
        if (isClassicConditionWithoutData(*value) && !empty.isEmpty() && empty.size() < std::ssize(data))
            texts.append(
                userText("evaluation.classicWithoutData",
                         u"%1 has no data because %2 has none, even if another condition is met. To fire then, use the operator logic-or"_s,
                         refId, empty.join(u", "_s)));
    }
    return texts.isEmpty() ? UserText() : joinTexts(texts, u"; "_s);
}

UserText explainEqualLabels(const QueryResults &data)
{
    for (const auto &[refId, result] : data) {
        for (const Frame &frame : result.frames) {
            QStringList columns;
            for (const Field &field : frame.fields) {
                const bool isNumeric = field.type() == FieldType::Number || field.type() == FieldType::Boolean;
                if (isNumeric && field.labels.value_or(Labels()).empty())
                    columns.append(fromUtf8(field.name));
            }
            if (columns.size() > 1)
                return userText("evaluation.severalNumericColumns",
                                u"query %1 has the numeric columns %2: expected one. Labels must be text, so cast the others to text"_s,
                                refId, columns.join(u", "_s));
        }
    }
    return {};
}

} // namespace mdash
