#include "pages/alerting/contactpoints/templateform.h"

#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/banner.h"

#include <QLabel>
#include <QPlainTextEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct TemplateTexts
{
    Q_DECLARE_TR_FUNCTIONS(TemplateForm)
};

void showRendered(const Result<ApiResponse> &response, Banner &problem, QLabel &preview)
{
    constexpr qsizetype maxLength = 4'000;
    const auto document = response.and_then([](const ApiResponse &good) { return JsonDocument::parse(good.body.toStdString()); });
    if (!document)
        return problem.showMessage(State::Warning, {}, document.error().detail);
    QStringList texts, errors;
    for (const JsonValue &each : document->root()["results"].elements())
        texts.append(each["name"].text() + u":\n"_s + each["text"].text());
    for (const JsonValue &each : document->root()["errors"].elements())
        errors.append(each["message"].text());
    errors.isEmpty() ? problem.clear() : problem.showMessage(State::Warning, {}, errors.join(u' ').left(maxLength));
    preview.setText(texts.join(u"\n\n"_s).left(maxLength));
}

} // namespace

JsonTree blankTemplate()
{
    return JsonTree::object(
        {{"name", ""}, {"template", "{{ define \"my.title\" }}{{ .Status }}: {{ .CommonLabels.alertname }}{{ end }}\n"}});
}

void fillTemplate(RoutingForm &form, const JsonTree &draft, ClusterClient &client)
{
    constexpr int lines = 14;
    form.addName(draft);
    const auto store = [](JsonTree &part, const QString &typed) { part.set("template", typed.toStdString()); };
    const QPlainTextEdit *text = form.addLines(TemplateTexts::tr("Text"), routingText(draft["template"]), {}, store, lines);
    auto *problem = new Banner(&form);
    QLabel *preview = alertingText({}, &form);
    form.addHeading(TemplateTexts::tr("With a sample alert"));
    form.addField({}, problem);
    form.addField({}, preview);
    auto *typing = new QTimer(&form);
    typing->setSingleShot(true);
    typing->start(300);
    QObject::connect(text, &QPlainTextEdit::textChanged, typing, qOverload<>(&QTimer::start));
    QObject::connect(typing, &QTimer::timeout, preview, [&client, text, problem, preview, name = draft["name"]] {
        const QString requested = textAsTyped(*text);
        const std::string body = JsonTree::object({{"name", name}, {"template", requested.toStdString()}}).json();
        client.send({.path = alertRoutingPath + u"/templates/test"_s, .method = "POST", .body = body}, preview,
                    [text, problem, preview, requested](const Result<ApiResponse> &response) {
                        if (requested == textAsTyped(*text))
                            showRendered(response, *problem, *preview);
                    });
    });
}

} // namespace mdash::console
