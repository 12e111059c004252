#include "pages/alerting/common/sideform.h"

#include "pages/alerting/common/matcherfields.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/formcheck.h"
#include "widgets/page.h"

#include <QComboBox>
#include <QEvent>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>

namespace mdash::console {
namespace {

class DetailOrForms final : public QWidget
{
public:
    DetailOrForms(QWidget *detail, const QList<QWidget *> &forms) : QWidget(detail->parentWidget()), m_detail(detail), m_forms(forms)
    {
        auto *layout = new QVBoxLayout(this);
        layout->setContentsMargins({});
        layout->addWidget(detail);
        for (QWidget *form : forms) {
            layout->addWidget(form);
            form->hide();
            form->installEventFilter(this);
        }
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)
            m_detail->setVisible(std::ranges::all_of(m_forms, &QWidget::isHidden));
        return false;
    }

private:
    QWidget *m_detail;
    QList<QWidget *> m_forms;
};

} // namespace

SideForm::SideForm(const QString &title, const QString &submit, QWidget *parent)
    : Card(title, parent), m_fields(new QFormLayout(new QWidget(this))), m_title(title), m_submitText(submit), m_problem(new Banner(this))
{
    auto *area = new QScrollArea(this);
    m_fields->setContentsMargins(1, 1, 4, 1);
    area->setWidget(m_fields->parentWidget());
    area->widget()->setAutoFillBackground(false);
    area->setBackgroundRole(QPalette::Base);
    area->setWidgetResizable(true);
    area->setFrameShape(NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    body().addWidget(area, 1);
    body().addWidget(m_problem);
    new QShortcut(Qt::Key_Escape, this, this, &SideForm::leave, Qt::WidgetWithChildrenShortcut);
    hide();
}

void SideForm::addField(const QString &label, QWidget *field)
{
    if (label.isEmpty())
        return m_fields->addRow(field);
    field->setAccessibleName(label);
    m_fields->addRow(label, field);
}

void SideForm::showField(QWidget *field, bool isShown)
{
    m_fields->setRowVisible(field, isShown);
}

void SideForm::addButtons()
{
    auto *cancel = new QPushButton(tr("Cancel"), this);
    m_submit = changesCluster(new QPushButton(m_submitText, this));
    m_check = new FormCheck(*m_submit, [this] { return problem(); });
    m_check->watch(*this);
    for (const MatcherFields *matchers : findChildren<MatcherFields *>())
        connect(matchers, &MatcherFields::edited, m_check, &FormCheck::run);
    const auto noteEdits = [this]<class Field, class Signal>(Signal Field::*edited) {
        for (const Field *field : m_fields->parentWidget()->findChildren<Field *>())
            connect(field, edited, this, [this] { m_isEdited = true; });
    };
    noteEdits(&QLineEdit::textEdited);
    noteEdits(&QComboBox::activated);
    noteEdits(&QAbstractButton::clicked);
    noteEdits(&MatcherFields::edited);
    body().addWidget(m_check->hint());
    body().addLayout(buttonRow(m_submit, cancel));
    connect(cancel, &QPushButton::clicked, this, &SideForm::leave);
    connect(m_submit, &QPushButton::clicked, this, [this] {
        if (m_check->run())
            submit();
    });
    submitByKeys(*this, *m_submit);
}

void SideForm::present()
{
    m_problem->clear();
    m_check->run();
    m_isEdited = m_isEdited && !isHidden();
    show();
}

bool SideForm::leave()
{
    if (m_isEdited && !isHidden() && !confirmDiscard(*this, {m_title}))
        return false;
    hide();
    return true;
}

void SideForm::reject(const QString &message, QWidget *field)
{
    m_problem->showMessage(State::Down, {}, message);
    field->setFocus();
}

QWidget *detailOrForms(QWidget *detail, const QList<QWidget *> &forms)
{
    return new DetailOrForms(detail, forms);
}

} // namespace mdash::console

#include "moc_sideform.cpp"
