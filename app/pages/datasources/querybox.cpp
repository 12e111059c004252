#include "pages/datasources/querybox.h"

#include "models/panelpreview.h"
#include "models/sourcekinds.h"
#include "panels/upgrade/jsontree.h"
#include "widgets/panelcard.h"
#include "widgets/rangechoice.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QueryBox::QueryBox(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_query(new QLineEdit(this)), m_range(createRangeChoice(this)), m_form(new QComboBox(this)),
      m_card(new PanelCard(tr("Result"), this))
{
    m_query->setAccessibleName(tr("Query"));
    m_range->setCurrentIndex(1);
    m_form->setAccessibleName(tr("Show as"));
    m_form->addItem(tr("Chart"), u"timeseries"_s);
    m_form->addItem(tr("Table"), u"table"_s);
    m_form->addItem(tr("Log lines"), u"logs"_s);
    auto *go = new QPushButton(tr("Run"), this);
    auto *row = new QHBoxLayout;
    for (QWidget *part : std::initializer_list<QWidget *>{m_range, m_form, go})
        row->addWidget(part, part == go ? 0 : 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 8, 0, 0);
    layout->addWidget(m_query);
    layout->addLayout(row);
    layout->addWidget(m_card, 1);
    connect(go, &QPushButton::clicked, this, &QueryBox::run);
    connect(m_query, &QLineEdit::returnPressed, this, &QueryBox::run);
    setEnabled(false);
}

void QueryBox::open(const ListedSource &source, const SourceType &type)
{
    const QString before = std::exchange(m_source, source).uid;
    if (std::exchange(m_type, type).id == type.id && before == source.uid)
        return;
    m_requests.restart();
    const bool hasQueries = type.has(SourceCapability::Queries);
    m_typed.insert(before, m_query->text());
    m_query->setText(m_typed.value(source.uid));
    m_query->setPlaceholderText(m_type.queryExample.isEmpty() ? QString() : tr("For example: %1").arg(m_type.queryExample));
    m_form->setCurrentIndex(std::max(0, m_form->findData(type.queryPanel)));
    m_card->showMessage(hasQueries || source.uid.isEmpty() ? tr("Type a query and press Enter.")
                                                           : tr("This type of data source cannot be queried."),
                        false);
    setEnabled(!source.uid.isEmpty() && hasQueries);
}

JsonTree QueryBox::panel() const
{
    const std::string form = m_form->currentData().toString().toStdString();
    const QString text = m_query->text().isEmpty() ? m_type.queryExample : m_query->text();
    JsonTree query = sourceQuery(m_source, m_type, text, form == "table" ? "table" : "time_series");
    if (form == "logs" && m_type.language == QueryLanguage::Lucene)
        query.set("metrics", JsonTree::array({JsonTree::object({{"id", "1"}, {"type", "logs"}})}));
    if (m_type.language == QueryLanguage::HttpRequest) { // the whole response
        query.remove("format");
        query.set("fields", JsonTree::array({JsonTree::object({{"jsonPath", "$"}})}));
    }
    return previewPanelOf(form, query);
}

void QueryBox::run()
{
    const auto settings = JsonDocument::parse(m_source.jsonData.text);
    m_card->showMessage(tr("Loading…"), false);
    previewPanel(m_client, m_requests.restart(),
                 {panel(), m_range->currentData().toString(), settings && settings->root()["allowWrites"].boolean()},
                 [this](const Result<PanelView> &view) { view ? m_card->show(*view) : m_card->showMessage(view.error().detail, true); });
}

} // namespace mdash::console

#include "moc_querybox.cpp"
